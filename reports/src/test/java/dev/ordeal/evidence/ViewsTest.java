package dev.ordeal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class ViewsTest {
  private static long key(int number) {
    return number / 10;
  }

  @Property(seed = "1", tries = 200)
  void views_agree_with_streams(
      @ForAll List<@IntRange(min = -200, max = 200) Integer> numbers,
      @ForAll @IntRange(min = -25, max = 25) int from) {
    List<Integer> sorted =
        numbers.stream().sorted(Comparator.comparingLong(ViewsTest::key)).toList();

    assertThat(Views.sort(numbers, ViewsTest::key)).isEqualTo(sorted);
    assertThat(Views.filter(numbers, each -> each > from))
        .isEqualTo(numbers.stream().filter(each -> each > from).toList());
    assertThat(Views.group(numbers, ViewsTest::key))
        .isEqualTo(numbers.stream().collect(Collectors.groupingBy(ViewsTest::key)));
    assertThat(Views.between(sorted, ViewsTest::key, from, 5))
        .isEqualTo(sorted.stream().filter(each -> from <= key(each) && key(each) <= 5).toList());
  }
}
