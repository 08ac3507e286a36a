// @ts-check
// With voting codes alone, no server knows a member's name.

/** What stands for the name on a proxy holder's phone. It is short enough to be told at the door. @param {string} id */
export const shortId = (id) => `#${id.replace(/[-_]/g, "").slice(0, 5).toUpperCase()}`;
