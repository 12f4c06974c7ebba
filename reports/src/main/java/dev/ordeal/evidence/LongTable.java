package dev.ordeal.evidence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Rows of numbers that are only appended. All but the latest block of rows lie in deleted temporary
 * files, so a table of any length takes little heap. Once it is filled, any thread may read it.
 */
public final class LongTable {
  private static final int BLOCK_BITS = 16;
  private static final int BLOCK_ROWS = 1 << BLOCK_BITS;

  private final int width;
  private final List<LongBuffer> blocks = new ArrayList<>();
  private long[] latest;
  private int size;

  public LongTable(int width) {
    this.width = width;
    latest = new long[16 * width];
  }

  public int size() {
    return size;
  }

  /**
   * @throws UncheckedIOException if the temporary folder cannot be written
   */
  public void add(long... row) {
    int offset = (size & (BLOCK_ROWS - 1)) * width;
    if (offset == latest.length) {
      latest = Arrays.copyOf(latest, 2 * offset);
    }
    System.arraycopy(row, 0, latest, offset, width);
    size++;
    if (size % BLOCK_ROWS == 0) {
      blocks.add(stored(latest));
    }
  }

  public long get(int row, int column) {
    int block = Objects.checkIndex(row, size) >> BLOCK_BITS;
    int offset = (row & (BLOCK_ROWS - 1)) * width + column;
    return block < blocks.size() ? blocks.get(block).get(offset) : latest[offset];
  }

  /** The mapping outlives the file, and ends when it is collected. */
  private static LongBuffer stored(long[] block) {
    ByteBuffer bytes =
        ByteBuffer.allocate(block.length * Long.BYTES).order(ByteOrder.nativeOrder());
    bytes.asLongBuffer().put(block);
    try (var file =
        FileChannel.open(
            Files.createTempFile("ordeal-", ".rows"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      return file.map(FileChannel.MapMode.READ_ONLY, 0, bytes.limit())
          .order(ByteOrder.nativeOrder())
          .asLongBuffer();
    } catch (IOException error) {
      throw new UncheckedIOException(
          "could not write a temporary file in " + System.getProperty("java.io.tmpdir"), error);
    }
  }
}
