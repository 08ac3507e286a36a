"""Derives who holds each seat from the signed counts, the contests' rules and the committee's rulings.

In: counted questions and rulings. Out: a decision for each contest. Start reading at `decision`.

| Section of the protocol | Modules                                              |
| ----------------------- | ---------------------------------------------------- |
| Decisions               | `decision`, `decision_types`, `unopposed`            |
| The finishing order     | `contest`, `courses`, `finishing_order`, `ties`      |
| Who fits                | `board`, `seat_limits`, `look_ahead`                 |
| The walk                | `walk`                                               |
| The next round          | `runoff`                                             |
| Filling a contest       | `filling`                                            |
| Steps                   | `office`, `resolution`                               |
| One office each         | `other_offices`                                      |
| Lists                   | `list_office`                                        |
| Bounds                  | `workable`                                           |
| The first edition       | `editions`, `first_edition/`                         |
"""
