package dev.ordeal.agent.postgres.storage;

import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Validates WAL records in segment files, as PostgreSQL's {@code xlogreader.c} does: by page
 * address, length and checksum. The layout ({@code xlog_internal.h}, {@code xlogrecord.h}) is the
 * same in all supported versions. pg_waldump is not suitable: it prints where records start, not
 * where the last one ends, and it waits five seconds for a segment that is missing.
 */
public final class WalRecords implements AutoCloseable {
  private static final int SHORT_PAGE_HEADER = 24;
  private static final int LONG_PAGE_HEADER = 40;
  private static final int PAGE_FLAGS_AT = 2;
  private static final int PAGE_ADDRESS_AT = 8;
  private static final int REMAINING_LENGTH_AT = 16;
  private static final int CONTINUES_RECORD = 1;
  private static final int OVERWRITES_RECORD = 8;

  private static final int RECORD_HEADER = 24;
  private static final int PREVIOUS_AT = 8;
  private static final int INFO_AT = 16;
  private static final int RESOURCE_MANAGER_AT = 17;
  private static final int CHECKSUM_AT = 20;
  private static final int SEGMENT_SWITCH = 0x40;
  private static final int ALIGNMENT = 8;

  /** {@code wal_segment_size} and {@code wal_block_size} in bytes. */
  public record Sizes(long segment, int page) {}

  /**
   * A valid record.
   *
   * @param previous start of the record before it
   * @param end where the next one may start; what PostgreSQL reports after replaying this one
   */
  record Entry(long previous, long start, long end) {}

  private final Path folder;
  private final Sizes sizes;
  private final List<Integer> timelines;
  private final ByteBuffer page;
  private long pageAddress = -1;
  private long segmentNumber = -1;
  private @Nullable FileChannel segment;

  /**
   * @param folder {@code pg_wal}
   * @param timelines each segment is read from the first of these that has it
   */
  WalRecords(Path folder, Sizes sizes, List<Integer> timelines) {
    this.folder = folder;
    this.sizes = sizes;
    this.timelines = List.copyOf(timelines);
    this.page = ByteBuffer.allocate(sizes.page()).order(ByteOrder.nativeOrder());
  }

  /** Whether the segment that contains {@code position} exists and starts with a valid page. */
  boolean canRead(long position) throws IOException {
    return load(position - position % sizes.segment());
  }

  /** The record that follows the end of another one; empty where valid WAL ends. */
  Optional<Entry> after(long end) throws IOException {
    long start = end % sizes.page() == 0 ? end + pageHeader(end) : end;
    if (!load(start - start % sizes.page()) || (start != end && hasFlag(CONTINUES_RECORD))) {
      return Optional.empty();
    }
    long length = Integer.toUnsignedLong(page.getInt((int) (start - pageAddress)));
    if (length < RECORD_HEADER) {
      return Optional.empty();
    }
    ByteBuffer header = ByteBuffer.allocate(RECORD_HEADER).order(ByteOrder.nativeOrder());
    var checksum = new CRC32C();
    long at = start;
    for (long remaining = length; remaining > 0; ) {
      if (at % sizes.page() == 0) {
        if (!load(at)) {
          return Optional.empty();
        }
        if (hasFlag(OVERWRITES_RECORD)) {
          // The primary crashed before it had written the rest, and continued on this page.
          return after(at);
        }
        if (!hasFlag(CONTINUES_RECORD)
            || Integer.toUnsignedLong(page.getInt(REMAINING_LENGTH_AT)) != remaining) {
          return Optional.empty();
        }
        at += pageHeader(at);
      }
      int offset = (int) (at - pageAddress);
      int count = (int) Math.min(remaining, sizes.page() - offset);
      int ofHeader = Math.min(count, header.remaining());
      header.put(page.array(), offset, ofHeader);
      checksum.update(page.array(), offset + ofHeader, count - ofHeader);
      at += count;
      remaining -= count;
    }
    checksum.update(header.array(), 0, CHECKSUM_AT);
    if ((int) checksum.getValue() != header.getInt(CHECKSUM_AT)) {
      return Optional.empty();
    }
    boolean switches =
        header.get(RESOURCE_MANAGER_AT) == 0 && (header.get(INFO_AT) & 0xF0) == SEGMENT_SWITCH;
    long unit = switches ? sizes.segment() : ALIGNMENT;
    return Optional.of(
        new Entry(header.getLong(PREVIOUS_AT), start, Math.ceilDiv(at, unit) * unit));
  }

  private int pageHeader(long address) {
    return address % sizes.segment() == 0 ? LONG_PAGE_HEADER : SHORT_PAGE_HEADER;
  }

  private boolean hasFlag(int flag) {
    return (page.getShort(PAGE_FLAGS_AT) & flag) != 0;
  }

  /** Reads a page; false if it is missing, or left over in a recycled segment. */
  private boolean load(long address) throws IOException {
    if (pageAddress == address) {
      return true;
    }
    pageAddress = -1;
    FileChannel file = open(address);
    if (file == null) {
      return false;
    }
    page.clear();
    while (page.hasRemaining()) {
      if (file.read(page, address % sizes.segment() + page.position()) < 0) {
        throw new IOException(
            "the WAL segment that contains " + new Lsn(address) + " is too short");
      }
    }
    if (page.getLong(PAGE_ADDRESS_AT) == address) {
      pageAddress = address;
    }
    return pageAddress == address;
  }

  private @Nullable FileChannel open(long address) throws IOException {
    long number = address / sizes.segment();
    if (number == segmentNumber) {
      return segment;
    }
    close();
    for (int timeline : timelines) {
      try {
        segment =
            FileChannel.open(
                folder.resolve(WalSegmentName.of(timeline, new Lsn(address), sizes.segment())));
        segmentNumber = number;
        break;
      } catch (NoSuchFileException e) {
        // The first segment of a timeline repeats the end of its parent.
      }
    }
    return segment;
  }

  @Override
  public void close() throws IOException {
    FileChannel open = segment;
    segment = null;
    segmentNumber = -1;
    if (open != null) {
      open.close();
    }
  }
}
