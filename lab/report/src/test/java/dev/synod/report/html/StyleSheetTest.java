package dev.synod.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StyleSheetTest {

  @Test
  void styleSheetNeedsNoEscapes() {
    assertThat(HtmlWriter.piece(Markup.text(StyleSheet.rules()))).isEqualTo(StyleSheet.rules());
  }

  @Test
  void styleSheetLoadsNothing() {
    assertThat(StyleSheet.rules()).doesNotContain("url(", "@import", "@font-face", "http");
  }

  @Test
  void policyAllowsOnlyTheStyleSheet() {
    assertThat(StyleSheet.policy())
        .matches(
            "default-src 'none'; style-src 'sha256-[A-Za-z0-9+/=]{44}'; base-uri 'none';"
                + " form-action 'none'");
  }
}
