package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime;
import dev.synod.report.picture.TextWidth;

/**
 * A message, with the similar ones that followed it on the same link.
 *
 * @param times the number of messages
 */
record Message(SpaceTime.Arrow arrow, int times) {

  /** The kind of the message: its label without the details. */
  String kind() {
    return MessageLabel.name(arrow.label());
  }

  /** The label; only the name if there is no room for more. */
  String words(double room) {
    String brief = counted(MessageLabel.brief(arrow.label()));
    if (TextWidth.width(brief) <= room) {
      return brief;
    }
    boolean named = MessageLabel.isRecord(arrow.label());
    return TextWidth.fit(named ? counted(kind()) : brief, room);
  }

  /** The full label. */
  String whole() {
    return counted(arrow.label());
  }

  private String counted(String words) {
    return times == 1 ? words : words + " ×" + times;
  }
}
