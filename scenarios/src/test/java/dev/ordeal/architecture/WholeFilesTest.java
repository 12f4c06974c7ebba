package dev.ordeal.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;

@AnalyzeClasses(packages = "dev.ordeal", importOptions = MainClasses.class)
class WholeFilesTest {
  @ArchTest
  static final ArchRule a_signal_leaves_no_empty_or_partial_text_file =
      noClasses()
          .that()
          .resideOutsideOfPackages("dev.ordeal.world..", "dev.ordeal.agent..")
          .should()
          .callMethod(
              Files.class, "writeString", Path.class, CharSequence.class, OpenOption[].class)
          .because("it empties the file first; use AtomicFile.save");
}
