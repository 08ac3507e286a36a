// What this version cannot read because a later one wrote it: the message of such an error begins with this.

export const NEWER = "written by a newer version: update";

/** The election cannot be followed by this version. That is no fault of a node. */
export class UpdateNeeded extends Error {}
