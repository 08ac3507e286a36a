// @ts-check
// Named votes in the console: the choice, its suggestion, and who voted how.

import { DEFAULT_SCHEME, isNamed, NAMED_SCHEME, TRUSTEE_SCHEME } from "../../lib/scheme/name.mjs";
import { t } from "../../ui/i18n.mjs";
import { listedName, namedBallots, namedHeading, readNamedVotes } from "../../ui/named-votes.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox } from "../parts/choices.mjs";
import { lacksNames, membersOf, openFirst } from "../parts/names.mjs";

/**
 * @import { NamedVote, NameOf } from "../../ui/named-votes.mjs"
 * @import { Desk } from "../desk.mjs"
 */

/** @param {boolean} named @param {(named: boolean) => void} onChange */
export function namingField(named, onChange, hint = "") {
  return checkbox(
    "named",
    t("naming.choose"),
    named,
    onChange,
    named ? `${t("naming.hint")} ${hint}` : t("naming.off"),
  );
}

/** A meeting keeps its trustees and their ballot scheme, for its secret votes. @param {Desk} desk */
function meetingNamingField(desk) {
  const onChange = (/** @type {boolean} */ named) => {
    desk.type({ named });
    desk.try(() => desk.save());
  };
  return namingField(Boolean(desk.draft.named), onChange, t("naming.meeting"));
}

/** For an election, or for all votes of a meeting. If an election is secret and has trustees, they shuffle its ballots. @param {Desk} desk */
export function electionNamingField(desk) {
  if (desk.meeting) return meetingNamingField(desk);
  const { draft, election } = desk;
  if (draft.scheme === TRUSTEE_SCHEME && election.scheme === TRUSTEE_SCHEME) return nothing;
  return namingField(isNamed(draft), (named) => {
    desk.type({ scheme: named ? NAMED_SCHEME : DEFAULT_SCHEME });
    desk.try(() => desk.save().then(() => desk.reload()));
  });
}

/** Null unless this is a named vote that is counted. @param {{id: string, scheme: string, status: string}} vote */
export const namedVotesOf = async (vote) =>
  isNamed(vote) && vote.status === "tallied" ? readNamedVotes(vote.id) : null;

/** With the way "code", only the code file has the names. @param {Desk} desk @returns {NameOf} */
const namesIn = (desk) => (member) => {
  const { file } = desk.codes;
  return listedName((file && member.id && membersOf(file)?.get(member.id)) || member);
};

/** @param {Desk} desk @param {import("#api").Schemas["ResultsView"]} results @param {NamedVote[] | null} votes */
export function whoVotedHow(desk, results, votes) {
  if (!votes) return nothing;
  const list = lacksNames(desk)
    ? openFirst(desk, async () => {}, t("naming.code_file"))
    : namedBallots(results.questions, votes, namesIn(desk));
  return html`<section class="card"><h2>${namedHeading(desk.election.id, results)}</h2>${list}</section>`;
}
