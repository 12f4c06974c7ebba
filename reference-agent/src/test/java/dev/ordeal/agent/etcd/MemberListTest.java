package dev.ordeal.agent.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberListTest {
  private static final URI FIRST = URI.create("http://etcd1:2379");

  private static MemberList.Named member(long number, String... addresses) {
    return new MemberList.Named(number, uris(addresses), false);
  }

  private static List<URI> uris(String... addresses) {
    return Stream.of(addresses).map(URI::create).toList();
  }

  private static List<URI> others(URI at, MemberList.Named... members) {
    return new MemberList(1, List.of(members)).others(List.of(at), Set.of(1L), at);
  }

  @Test
  void members_that_are_not_in_use_are_returned() {
    assertThat(
            others(
                FIRST,
                member(1, "http://10.0.0.1:2379"),
                member(2, "http://10.0.0.2:2379"),
                member(3, "http://10.0.0.3:2379", "http://192.168.0.3:2379")))
        .isEqualTo(uris("http://10.0.0.2:2379", "http://10.0.0.3:2379", "http://192.168.0.3:2379"));
  }

  @Test
  void a_configured_member_is_recognized_by_its_address_before_it_has_answered() {
    assertThat(others(FIRST, member(5, "http://etcd1:2379", "http://10.0.0.1:2379"))).isEmpty();
  }

  @Test
  void learners_and_members_that_have_not_started_are_omitted() {
    assertThat(
            others(FIRST, new MemberList.Named(2, uris("http://10.0.0.2:2379"), true), member(3)))
        .isEmpty();
  }

  @Test
  void local_addresses_of_remote_members_are_omitted() {
    MemberList.Named[] members = {
      member(2, "http://localhost:2379", "http://127.0.0.1:2379"),
      member(3, "http://0.0.0.0:2379", "http://[::1]:2379"),
      member(4, "unix://etcd4")
    };
    assertThat(others(FIRST, members)).isEmpty();
    assertThat(others(URI.create("http://localhost:1"), members)).hasSize(4);
  }

  @Test
  void http_addresses_from_a_tls_member_are_omitted() {
    assertThat(
            others(
                URI.create("https://etcd1:2379"),
                member(2, "http://etcd2:2379"),
                member(3, "https://etcd3:2379")))
        .isEqualTo(uris("https://etcd3:2379"));
  }

  @Test
  void a_member_may_have_an_underscore_in_its_name() {
    URI first = URI.create("http://etcd_1:2379");
    URI second = URI.create("http://etcd_2:2379");
    var list = new MemberList(1, List.of(new MemberList.Named(2, List.of(second), false)));
    assertThat(list.others(List.of(first), Set.of(1L), first)).containsExactly(second);
  }
}
