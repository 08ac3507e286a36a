// @ts-check
// The base of the console's screens and their parts. Field initialisers may already use `this.desk`.

export class Component {
  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }
}
