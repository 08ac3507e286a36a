// @ts-check
// The projector's link, #ID/SECRET, which shows the screen without a login.

/**
 * Reads the link. Its secret leaves the address, which a hall may see, and stays in the tab for a reload.
 * @returns {{id: string, secret: string}} The secret is empty if the address had none.
 */
export function takeLink() {
  const [id = "", rest = ""] = location.hash.slice(1).split("/");
  const [projector] = rest.match(/^projector_[\w-]*/) ?? [];
  if (projector) history.replaceState({ projector }, "", `#${id}`);
  return { id, secret: history.state?.projector ?? "" };
}
