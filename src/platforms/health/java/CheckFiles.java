// Checks files of a ZooKeeper server on its host, with the Java and the account of that server. Read-only.
//
// A shell can neither compute Adler-32 at the speed of a disk nor open a key store. ZooKeeper's own tools do not
// help: SnapshotFormatter checks no sum, and from 3.9.3 the reader of logs deletes an empty last log.
//
// The standard input has requests, with one field on each line. Each gets one line `result=KIND TEXT`.
//
//   read, PATH                                  good | bad REASON
//   store, PATH, TYPE, PASSWORD, PASSWORD_FILE  good SECONDS_UNTIL_THE_FIRST_CERTIFICATE_ENDS | good | bad REASON
//   data, SNAPSHOTS, LOGS, LONGEST_RECORD       good | bad REASON | unknown REASON
//
// It compiles for Java 7. After a change, run `npm run java`.

import java.io.*;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.*;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Adler32;
import java.util.zip.GZIPInputStream;

public class CheckFiles {
  /** A snapshot ends with the sum of all bytes before it (8 bytes) and the string "/" (5 bytes). */
  static final int SEAL_BYTES = 13;
  static final int LOG_MAGIC = 0x5a4b4c47; // "ZKLG"
  static final int LOG_HEADER_BYTES = 16;

  /** The zxid of the last record that was read, or of the snapshot if that is higher. */
  static long reached;

  public static void main(String[] arguments) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String request; (request = in.readLine()) != null; ) {
      File path = new File(in.readLine());
      String result;
      try {
        if (request.equals("store")) result = checkStore(path, in.readLine(), in.readLine(), in.readLine());
        else if (request.equals("data"))
          result = checkData(path, new File(in.readLine()), Integer.parseInt(in.readLine()));
        else {
          new FileInputStream(path).close();
          result = "good";
        }
      } catch (Exception error) {
        // A purge can delete a data file at any moment.
        result = (request.equals("data") ? "unknown " : "bad ") + error.getMessage();
      }
      System.out.println("result=" + result.replace('\n', ' '));
    }
  }

  static String checkStore(File file, String type, String password, String passwordFile) throws Exception {
    if (!passwordFile.isEmpty()) password = text(new File(passwordFile)).replaceAll("\r?\n\\z", "");
    List<Certificate> certificates = new ArrayList<>();
    if (type.equals("PEM")) {
      Matcher block = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----").matcher(text(file));
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      while (block.find())
        certificates.add(factory.generateCertificate(new ByteArrayInputStream(block.group().getBytes("UTF-8"))));
      if (certificates.isEmpty()) return "bad it has no certificate";
    } else {
      KeyStore store = KeyStore.getInstance(type);
      try (InputStream in = new FileInputStream(file)) {
        store.load(in, password.toCharArray());
      }
      for (String alias : Collections.list(store.aliases()))
        if (store.getCertificateChain(alias) != null) Collections.addAll(certificates, store.getCertificateChain(alias));
    }
    long end = Long.MAX_VALUE;
    for (Certificate one : certificates) end = Math.min(end, ((X509Certificate) one).getNotAfter().getTime());
    return certificates.isEmpty() ? "good" : "good " + (end - System.currentTimeMillis()) / 1000;
  }

  static String text(File file) throws IOException {
    // This reports "No such file" or "Permission denied". readAllBytes reports only the path.
    new FileInputStream(file).close();
    return new String(Files.readAllBytes(file.toPath()), "UTF-8");
  }

  /** Reads what the next start would read: the newest complete snapshot, and the logs from its zxid on. */
  static String checkData(File snapshots, File logs, int longestRecord) throws IOException {
    String note = "good";
    long snapshotZxid = -1;
    for (Map.Entry<Long, File> entry : byZxid(snapshots, "snapshot").descendingMap().entrySet()) {
      File file = entry.getValue();
      if (file.getName().endsWith(".snappy")) note = "unknown " + file + " is compressed with Snappy";
      else {
        Boolean isIntact = checkSnapshot(file);
        if (isIntact == null) continue;
        if (!isIntact) return "bad " + file + " has a wrong checksum";
      }
      snapshotZxid = entry.getKey();
      break;
    }
    reached = snapshotZxid;
    TreeMap<Long, File> all = byZxid(logs, "log");
    Long first = all.floorKey(snapshotZxid + 1);
    for (File file : (first == null ? all : all.tailMap(first)).values()) {
      String damage = checkLog(file, longestRecord);
      if (damage != null) return "bad " + file + " " + damage;
    }
    return note;
  }

  static TreeMap<Long, File> byZxid(File folder, String kind) throws IOException {
    File[] files = folder.listFiles();
    if (files == null) throw new IOException(folder + " can't be listed");
    TreeMap<Long, File> found = new TreeMap<>();
    for (File file : files)
      if (file.getName().matches(kind + "\\.[0-9a-f]{1,16}(\\.gz|\\.snappy)?"))
        found.put(Long.parseLong(file.getName().split("\\.")[1], 16), file);
    return found;
  }

  /** Null: the snapshot is incomplete, so a server skips it. The server can be writing it now. */
  static Boolean checkSnapshot(File file) throws IOException {
    Adler32 sum = new Adler32();
    byte[] buffer = new byte[1 << 20];
    int kept = 0;
    try (InputStream plain = new FileInputStream(file);
        InputStream in = file.getName().endsWith(".gz") ? new GZIPInputStream(plain, 1 << 16) : plain) {
      for (int count; (count = in.read(buffer, kept, buffer.length - kept)) >= 0; ) {
        int summed = Math.max(0, kept + count - SEAL_BYTES);
        kept += count - summed;
        sum.update(buffer, 0, summed);
        System.arraycopy(buffer, summed, buffer, 0, kept);
      }
    } catch (EOFException error) {
      return null;
    } catch (java.util.zip.ZipException error) {
      return false;
    }
    ByteBuffer seal = ByteBuffer.wrap(buffer);
    if (kept < SEAL_BYTES || seal.getInt(8) != 1 || seal.get(12) != '/') return null;
    return seal.getLong(0) == sum.getValue();
  }

  /** The damage, or null. A record is: its sum (8 bytes), its length (4), its content, and the byte 0x42. */
  static String checkLog(File file, int longestRecord) throws IOException {
    try (RandomAccessFile header = new RandomAccessFile(file, "r")) {
      if (header.length() < LOG_HEADER_BYTES) return "has no header: it has only " + header.length() + " bytes";
      if (header.readInt() != LOG_MAGIC) return "has a wrong header";
    }
    long place = LOG_HEADER_BYTES;
    for (long before = -1; ; before = place) {
      long[] end = {place, 0};
      String damage = readRecords(file, end, longestRecord);
      place = end[0];
      // Zeros follow the last record, also one that a crash has cut off.
      if (damage == null && !hasDataAt(file, end[1])) return null;
      // The server can have written more meanwhile. Only a second reading that ends at the same place counts.
      if (place == before)
        return (damage != null ? damage : "has a broken record, and a start would ignore the rest") + " at byte " + place;
    }
  }

  /** Reads from `end[0]` on. Sets `end` to the first and behind the last byte of the record that it stopped at. */
  static String readRecords(File file, long[] end, int longestRecord) throws IOException {
    byte[] record = new byte[1 << 16];
    try (FileInputStream plain = new FileInputStream(file)) {
      plain.getChannel().position(end[0]);
      DataInputStream in = new DataInputStream(new BufferedInputStream(plain, 1 << 20));
      for (; ; end[0] = end[1]) {
        end[1] = end[0] + 12;
        long expected = in.readLong();
        int length = in.readInt();
        if (length == 0) return null;
        if (length < 20 || length > longestRecord) return "has a record of " + length + " bytes";
        end[1] += length + 1;
        if (length > record.length) record = new byte[length];
        in.readFully(record, 0, length);
        if (in.readByte() != 0x42) return null;
        Adler32 sum = new Adler32();
        sum.update(record, 0, length);
        if (sum.getValue() != expected) return "has a wrong checksum";
        long zxid = ByteBuffer.wrap(record).getLong(12);
        if (zxid >> 32 == reached >> 32 && zxid > reached + 1)
          return "lacks the transactions 0x" + Long.toHexString(reached + 1) + " to 0x" + Long.toHexString(zxid - 1);
        reached = Math.max(reached, zxid);
      }
    } catch (EOFException error) {
      return null;
    }
  }

  /** Whether one of the next 2 MB is not zero. The rest of a log's 64 MB is not worth the time. */
  static boolean hasDataAt(File file, long place) throws IOException {
    byte[] bytes = new byte[2 << 20];
    try (RandomAccessFile in = new RandomAccessFile(file, "r")) {
      in.seek(place);
      in.read(bytes);
    }
    return !Arrays.equals(bytes, new byte[bytes.length]);
  }
}
