package dev.synod.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.Design;
import dev.synod.report.Dom;
import dev.synod.report.Report;
import dev.synod.report.SampleEvidence;
import dev.synod.testing.Large;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** What holds for the pages of designs, simulations and histories alike. */
class PagesTest {

  private static final String DESIGN =
      SampleSimulation.page(SampleDesign.shop(), SampleSimulation.of(SampleDesign.shop()));

  private static final String PROOF = Report.html(SampleEvidence.violated());

  private static final String CHECK = Report.html(SampleEvidence.checked());

  private static final Dom PAGE = Dom.parse(DESIGN);

  @Test
  @Large
  void drawingsAndTablesAreAccessible() {
    for (String page : List.of(DESIGN, PROOF, CHECK)) {
      Dom dom = Dom.parse(page);
      for (Element drawing : dom.all("//*[local-name()='svg'][@role='img'][@aria-labelledby]")) {
        for (String id : drawing.getAttribute("aria-labelledby").split(" ")) {
          assertThat(dom.all("//*[@id='" + id + "']")).hasSize(1);
        }
      }
      assertThat(dom.all("//*[local-name()='svg'][not(@role='img') and not(@aria-hidden)]"))
          .isEmpty();
      assertThat(dom.all("//th[not(@scope)]")).isEmpty();
      assertThat(dom.all("//table[not(caption)]")).isEmpty();
      List<String> ids = dom.all("//*[@id]").stream().map(e -> e.getAttribute("id")).toList();
      assertThat(ids).doesNotHaveDuplicates();
    }
  }

  @Test
  void pageIsSelfContained() {
    for (String page : List.of(DESIGN, PROOF, CHECK)) {
      Dom dom = Dom.parse(page);
      assertThat(dom.all("//@src/.. | //link | //script | //*[@style] | //img")).isEmpty();
      assertThat(dom.all("//*[@href]"))
          .extracting(link -> link.getAttribute("href"))
          .allMatch(to -> to.startsWith("#") || to.equals(SampleDeployments.MANUAL));
      assertThat(
              dom.all("//meta[@http-equiv='Content-Security-Policy']")
                  .get(0)
                  .getAttribute("content"))
          .startsWith("default-src 'none'; style-src 'sha256-");
    }
  }

  @Test
  void equalArgumentsGiveEqualPages() {
    Design shop = SampleDesign.shop();

    assertThat(SampleSimulation.page(shop, SampleSimulation.of(shop))).isEqualTo(DESIGN);
    assertThat(Report.html(SampleEvidence.violated())).isEqualTo(PROOF);
  }

  @Test
  void numbersDoNotDependOnTheLocale() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      assertThat(
              SampleSimulation.page(SampleDesign.shop(), SampleSimulation.of(SampleDesign.shop())))
          .isEqualTo(DESIGN);
      assertThat(Report.html(SampleEvidence.violated())).isEqualTo(PROOF);
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  @Large
  void namesAreEscaped() {
    String evil = "\"'><script>alert(1)</script><img src=x onerror=alert(2)>&amp;{}--></style>";
    Design design = SampleDesign.named(evil, evil + "1", evil + "2");

    Dom dom = Dom.parse(SampleSimulation.page(design, SampleSimulation.of(design)));

    assertThat(dom.texts("//h1")).containsExactly(evil);
    assertThat(dom.texts("//section[@id='class-0']/h3")).containsExactly(evil + "1: linearizable");
    assertThat(dom.all("//script | //img | //*[@onerror]")).isEmpty();
    assertThat(dom.all("//style")).hasSize(1);
    // The diagram wraps a long name into several text elements.
    String elements = "//*[not(self::text and parent::svg[@class='architecture'])]";
    assertThat(dom.all(elements).size()).isEqualTo(PAGE.all(elements).size());
  }
}
