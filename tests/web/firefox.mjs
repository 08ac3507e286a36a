// A voter's way in Firefox, driven by WebDriver BiDi. Arguments: Firefox, the voting page, the voter's address.
// Says "code?" and reads the mailed code from its input; then prints what the page said, and the errors that it threw.

import { once } from "node:events";
import { launch } from "puppeteer-core";

const [executablePath, url, email] = process.argv.slice(2);
const PATIENCE_MS = 120_000;
/** Without these, Firefox spends longer on its own processes, window and add-ons than on the page. */
const extraPrefsFirefox = {
  "browser.newtab.preload": false,
  "browser.tabs.remote.separatePrivilegedContentProcess": false,
  "dom.ipc.processPrelaunch.enabled": false,
  "extensions.webextensions.remote": false,
  "layout.frame_rate": 10,
  "media.rdd-process.enabled": false,
  "network.process.enabled": false,
  "ui.prefersReducedMotion": 1,
};

const firefox = await launch({ browser: "firefox", executablePath, extraPrefsFirefox, timeout: PATIENCE_MS });
try {
  const [page] = await firefox.pages();
  const errors = [];
  page.setDefaultTimeout(PATIENCE_MS);
  page.on("pageerror", (error) => errors.push(String(error)));
  const click = (selector) => page.locator(selector).click();
  const read = async (selector) => (await page.waitForSelector(selector)).evaluate((one) => one.textContent.trim());

  await page.goto(url);
  await page.locator("#email").fill(email);
  await click("button.main");
  await page.waitForSelector("#code");
  console.log("code?");
  await page.locator("#code").fill(String(await once(process.stdin, "data")).trim());
  await click("button.main");
  await click("#question-0 .rank");
  await click("#question-1 .choice");
  await click("button.main");
  const reviewed = await read(".chosen bdi");
  await click("button.main");
  const said = await read(".recorded h1");
  await page.reload();
  console.log(JSON.stringify({ reviewed, said, later: await read(".recorded h1"), errors }));
} finally {
  await firefox.close();
}
