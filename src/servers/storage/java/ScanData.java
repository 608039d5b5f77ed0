// Verifies the checksums of snapshots and transaction logs on their host, so that their content need not travel. Read-only.
//
// It only reports which bytes are valid, exactly as the files in ../disk/formats do, which also describe the formats.
// ZooKeeper's own tools do not help: SnapshotFormatter checks no sum, and from 3.9.3 the reader of logs deletes an
// empty last log.
//
// The standard input has requests, with one field on each line. Each gets one line `result=KIND TEXT`.
//
//   snapshot, PATH    good LAST_BYTES_IN_HEX | bad incomplete | bad corrupt | unknown REASON
//   log END, PATH     good HAS_HEADER CONTENT_END CLAIMED_BYTES RUN... | unknown REASON
//
// A log counts as if it ended at the byte END. A RUN has the fields of `RecordRun`, with commas between them.
// Lines `read=BYTES` report the progress.
//
// It compiles for Java 7. After a change, run `npm run java`.

import java.io.*;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.*;
import java.util.zip.*;

public class ScanData {
  static final int SEAL_BYTES = 13, TAIL_BYTES = 67, LOG_HEADER_BYTES = 16, MAX_RUNS = 10000;
  static final byte[] SNAPPY_MAGIC = {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
  static long unreported;

  public static void main(String[] arguments) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String request; (request = in.readLine()) != null; ) {
      String path = in.readLine(), result;
      try (FileInputStream file = new FileInputStream(path)) {
        result = request.startsWith("log ") ? scanLog(file.getChannel(), Long.parseLong(request.substring(4))) : scanSnapshot(path, file);
      } catch (IOException error) {
        // A purge can delete a file at any moment.
        result = "unknown " + error.getMessage();
      }
      System.out.println("result=" + result.replace('\n', ' '));
    }
  }

  static void report(long bytes) {
    if ((unreported += bytes) < 16 << 20) return;
    System.out.println("read=" + unreported);
    unreported = 0;
  }

  static String scanSnapshot(String path, FileInputStream file) throws IOException {
    Adler32 sum = new Adler32();
    byte[] bytes = new byte[TAIL_BYTES + (1 << 20)];
    int kept = 0;
    try {
      boolean isSnappy = path.endsWith(".snappy");
      DataInputStream in = new DataInputStream(path.endsWith(".gz") ? new GZIPInputStream(file, 1 << 16) : file);
      if (isSnappy) {
        in.readFully(bytes, 0, 16);
        if (!Arrays.equals(Arrays.copyOf(bytes, 8), SNAPPY_MAGIC)) return "bad corrupt";
      }
      for (long place = 0; ; ) {
        int count = isSnappy ? readSnappyBlock(in, bytes, kept) : in.read(bytes, kept, bytes.length - kept);
        if (count < 0) break;
        int summed = Math.max(0, kept + count - TAIL_BYTES);
        kept += count - summed;
        sum.update(bytes, 0, summed);
        System.arraycopy(bytes, summed, bytes, 0, kept);
        report(-place + (place = file.getChannel().position()));
      }
    } catch (EOFException error) {
      return "bad incomplete";
    } catch (ZipException | IndexOutOfBoundsException | java.nio.BufferUnderflowException error) {
      return "bad corrupt";
    }
    ByteBuffer tail = ByteBuffer.wrap(bytes);
    int seal = kept - SEAL_BYTES;
    if (seal < 0 || tail.getInt(seal) != 0 || tail.getInt(seal + 8) != 1 || bytes[seal + 12] != '/') return "bad incomplete";
    sum.update(bytes, 0, seal);
    if (tail.getLong(seal) != sum.getValue()) return "bad corrupt";
    StringBuilder hex = new StringBuilder("good ");
    for (int at = 0; at < kept; at++) hex.append(Integer.toHexString(bytes[at] & 0xff | 0x100).substring(1));
    return hex.toString();
  }

  /** Uncompresses one block to `out[start]`, and returns its length, or -1 at the end. See format_description.txt of Snappy. */
  static int readSnappyBlock(DataInputStream in, byte[] out, int start) throws IOException {
    int first = in.read();
    if (first < 0) return -1;
    int size = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
    if (size <= 0 || size > 1 << 20) throw new ZipException();
    ByteBuffer block = ByteBuffer.allocate(size);
    in.readFully(block.array());
    int length = 0, at = start;
    for (int shift = 0, next = 0x80; next >= 0x80; shift += 7) length |= ((next = block.get() & 0xff) & 0x7f) << shift;
    while (block.hasRemaining()) {
      int tag = block.get() & 0xff, kind = tag & 3, count = (tag >> 2) + 1;
      if (kind == 0) {
        if (count > 60) count = littleEndian(block, count - 60) + 1;
        block.get(out, at, count);
        at += count;
        continue;
      }
      if (kind == 1) count = (tag >> 2 & 7) + 4;
      int distance = kind == 1 ? tag >> 5 << 8 | littleEndian(block, 1) : littleEndian(block, kind == 2 ? 2 : 4);
      if (distance <= 0 || distance > at - start) throw new ZipException();
      for (int end = at + count; at < end; at++) out[at] = out[at - distance];
    }
    if (at - start != length) throw new ZipException();
    return length;
  }

  static int littleEndian(ByteBuffer block, int count) {
    int value = 0;
    for (int index = 0; index < count; index++) value |= (block.get() & 0xff) << 8 * index;
    return value;
  }

  /** The log that is scanned. `window` has its bytes from `windowStart` on. */
  static FileChannel log;
  static final ByteBuffer window = ByteBuffer.allocate(1 << 20);
  static final byte[] ZEROS = new byte[window.capacity()];
  static long windowStart, logEnd;

  /** The index of the byte `place` in the window, which then has `count` bytes from there on. -1: the log ends before. */
  static int hold(long place, int count) throws IOException {
    if (place < windowStart || place + count > windowStart + window.position()) {
      forget();
      windowStart = place;
      while (window.hasRemaining() && log.read(window, place + window.position()) >= 0) continue;
      ((java.nio.Buffer) window).position((int) Math.max(0, Math.min(window.position(), logEnd - place)));
    }
    return place + count > windowStart + window.position() ? -1 : (int) (place - windowStart);
  }

  static void forget() {
    // From Java 9, ByteBuffer has its own `clear`.
    ((java.nio.Buffer) window).clear();
  }

  static int intAt(long place) throws IOException {
    int at = hold(place, 4);
    return at < 0 ? 0 : window.getInt(at);
  }

  static long longAt(long place) throws IOException {
    int at = hold(place, 8);
    return at < 0 ? 0 : window.getLong(at);
  }

  static String scanLog(FileChannel channel, long endPlace) throws IOException {
    log = channel;
    logEnd = endPlace;
    forget();
    boolean hasHeader = hold(0, LOG_HEADER_BYTES) >= 0 && intAt(0) == 0x5a4b4c47;
    List<Object[]> runs = new ArrayList<>();
    Object[] run = null;
    long recordEnd = hold(0, LOG_HEADER_BYTES) < 0 ? 0 : LOG_HEADER_BYTES, contentEnd = recordEnd;
    for (long place = recordEnd; ; ) {
      int length = validLength(place);
      long next = length > 0 ? place : nextContent(place);
      // A running server can have completed the record at `recordEnd` since it was read.
      if (length > 0 ? place > recordEnd : next < 0 && contentEnd > recordEnd) {
        forget();
        int completed = validLength(recordEnd);
        if (completed > 0) {
          place = recordEnd;
          length = completed;
        }
      }
      if (length == 0) {
        if (next < 0) break;
        if (next == place) contentEnd = place + 1;
        place = Math.max(place + 1, next - 11);
        continue;
      }
      long zxid = longAt(place + 24), time = longAt(place + 32), end = place + 13 + length;
      boolean opensSession = intAt(place + 40) == -10 && length == 48;
      Object digest = length >= 44 && intAt(end - 13) == 2 ? (Object) longAt(end - 9) : "";
      if (run == null || (Long) run[5] != place || (Long) run[2] + 1 != zxid) {
        run = new Object[] {zxid, time, zxid, time, place, end, opensSession ? digest : "", digest, length};
        if (runs.size() < MAX_RUNS) runs.add(run);
      }
      run[2] = zxid;
      run[3] = time;
      run[5] = end;
      run[7] = digest;
      run[8] = Math.max((Integer) run[8], length);
      report(end - place);
      place = recordEnd = contentEnd = end;
    }
    StringBuilder result = new StringBuilder("good " + hasHeader + " " + contentEnd + " " + (intAt(recordEnd + 8) & 0xffffffffL));
    for (Object[] one : runs) result.append(' ').append(Arrays.toString(one).replaceAll("[\\[\\] ]", ""));
    return result.toString();
  }

  /** The length of the content if a valid record begins here, otherwise 0. */
  static int validLength(long place) throws IOException {
    int at = hold(place, 45);
    if (at < 0 || window.getInt(at) != 0) return 0;
    long expected = window.getLong(at);
    int length = window.getInt(at + 8), type = window.getInt(at + 40);
    if (length < 32 || length > 128 << 20 || type == 0 || type <= -128 || type >= 128) return 0;
    long end = place + 12 + length;
    hold(place, Math.min(13 + length, window.capacity()));
    if ((at = hold(end, 1)) < 0 || window.get(at) != 0x42) return 0;
    Adler32 sum = new Adler32();
    for (long from = place + 12; from < end; from += window.capacity()) {
      int count = (int) Math.min(end - from, window.capacity());
      if ((at = hold(from, count)) < 0) return 0;
      sum.update(window.array(), at, count);
    }
    return sum.getValue() == expected ? length : 0;
  }

  /** The place of the next byte that is not zero, or -1. */
  static long nextContent(long place) throws IOException {
    byte[] bytes = window.array();
    for (int at; (at = hold(place, 1)) >= 0; place = windowStart + window.position()) {
      // A new log has 64 MB of zeros, and Java compares many bytes at once.
      if (at == 0 && Arrays.equals(bytes, ZEROS)) continue;
      for (int end = window.position(); at < end; at++) if (bytes[at] != 0) return windowStart + at;
    }
    return -1;
  }
}
