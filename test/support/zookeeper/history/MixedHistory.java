// Uses only ZooKeeper's own classes, of 3.4 or later.
//
//   write FOLDER SEED        runs a standalone server with frequent snapshots, and writes with four clients at once
//   load FOLDER [ZXID]       prints each znode as JSON, as a server loads the folder; with ZXID, after cutting its logs there

import java.io.File;
import java.net.InetSocketAddress;
import java.util.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.*;
import org.apache.zookeeper.server.*;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

public class MixedHistory {
  static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;

  public static void main(String[] args) throws Exception {
    // The threads of the server would keep the process alive.
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    File folder = new File(args[1]);
    if (args[0].equals("write")) write(folder, Long.parseLong(args[2]));
    else {
      if (args.length > 2) new FileTxnSnapLog(folder, folder).truncateLog(Long.decode(args[2]));
      ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(folder, folder));
      database.loadDataBase();
      print(database, "/");
    }
    // As after a crash, the open sessions stay.
    Runtime.getRuntime().halt(0);
  }

  static void print(ZKDatabase database, String path) throws Exception {
    Stat stat = new Stat();
    byte[] data = database.getData(path, stat, null);
    StringJoiner acl = new StringJoiner(",");
    for (ACL entry : database.getACL(path, new Stat()))
      acl.add(String.format("[%d,\"%s\",\"%s\"]", entry.getPerms(), entry.getId().getScheme(), entry.getId().getId()));
    System.out.printf(
        "ZNODE {\"path\":\"%s\",\"value\":%s,\"acl\":[%s],\"owner\":\"0x%x\",\"stat\":{\"czxid\":\"0x%x\",\"mzxid\":\"0x%x\",\"pzxid\":\"0x%x\",\"ctime\":%d,\"mtime\":%d,\"version\":%d,\"cversion\":%d,\"aversion\":%d,\"ephemeralOwner\":\"0x%x\",\"dataLength\":%d,\"numChildren\":%d}}%n",
        path, data == null ? null : '"' + Base64.getEncoder().encodeToString(data) + '"', acl,
        database.getNode(path).stat.getEphemeralOwner(), stat.getCzxid(), stat.getMzxid(), stat.getPzxid(), stat.getCtime(),
        stat.getMtime(), stat.getVersion(), stat.getCversion(), stat.getAversion(), stat.getEphemeralOwner(),
        stat.getDataLength(), stat.getNumChildren());
    for (String name : database.getChildren(path, new Stat(), null)) print(database, path.replaceAll("/$", "") + "/" + name);
  }

  static void write(File folder, long seed) throws Exception {
    ServerCnxnFactory port = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 100);
    port.startup(new ZooKeeperServer(folder, folder, 2000));
    String address = "127.0.0.1:" + port.getLocalPort();
    ZooKeeper first = connect(address);
    // A snapshot of these takes long enough for many writes. By the hash of its name, it reaches "@" before the other znodes.
    List<Op> ballast = new ArrayList<>(List.of(Op.create("/@", null, OPEN, CreateMode.PERSISTENT)));
    for (int index = 0; index < 2000; index++) ballast.add(Op.create("/@/" + index, new byte[index % 200], OPEN, CreateMode.PERSISTENT));
    first.multi(ballast);
    java.util.concurrent.ExecutorService pool = java.util.concurrent.Executors.newFixedThreadPool(4);
    List<java.util.concurrent.Callable<Void>> clients = new ArrayList<>();
    for (int index = 0; index < 4; index++) {
      Random chance = new Random(seed * 4 + index);
      clients.add(() -> work(address, chance));
    }
    for (java.util.concurrent.Future<Void> end : pool.invokeAll(clients)) end.get();
  }

  static ZooKeeper connect(String address) throws Exception {
    return new ZooKeeper(address, 40_000, event -> {});
  }

  static Void work(String address, Random chance) throws Exception {
    ZooKeeper client = connect(address);
    for (int left = 700; left > 0; left--) {
      String path = path(chance);
      byte[] data = chance.nextInt(10) == 0 ? null : new byte[chance.nextInt(300)];
      if (data != null) chance.nextBytes(data);
      int kind = chance.nextInt(100);
      try {
        if (kind < 45) create(client, path, data, chance);
        else if (kind < 60) client.setData(path, data, -1);
        else if (kind < 66) client.setACL(path, acl(chance), -1);
        else if (kind < 85) client.delete(path, -1);
        else if (kind < 98) {
          String other = path(chance);
          client.multi(List.of(Op.setData(path, data, -1), Op.create(path + "/m", data, OPEN, CreateMode.PERSISTENT),
              chance.nextBoolean() ? Op.delete(path + "/m", -1) : Op.setData(other, data, -1)));
        } else if (left > 100) {
          client.close();
          client = connect(address);
        }
      } catch (KeeperException.NoNodeException | KeeperException.NodeExistsException | KeeperException.NotEmptyException
          | KeeperException.NoChildrenForEphemeralsException refused) {
        // Refused writes are a part of the history.
      }
    }
    return null;
  }

  static String path(Random chance) {
    StringBuilder path = new StringBuilder();
    for (int depth = 1 + chance.nextInt(3); depth > 0; depth--) path.append('/').append("abc\u00e9".charAt(chance.nextInt(4)));
    return path.toString();
  }

  static List<ACL> acl(Random chance) {
    List<ACL> acl = new ArrayList<>(OPEN);
    if (chance.nextBoolean()) acl.add(new ACL(1 + chance.nextInt(31), new Id("digest", "app:c2VjcmV0aGFzaA==")));
    if (chance.nextBoolean()) acl.add(new ACL(1 + chance.nextInt(31), new Id("ip", "127.0.0.2")));
    return acl;
  }

  static void create(ZooKeeper client, String path, byte[] data, Random chance) throws Exception {
    List<CreateMode> modes = new ArrayList<>(List.of(CreateMode.values()));
    modes.removeIf(mode -> mode.isSequential() && chance.nextInt(8) > 0);
    CreateMode mode = modes.get(chance.nextInt(modes.size()));
    if (!mode.name().endsWith("TTL")) client.create(path, data, acl(chance), mode);
    else
      try {
        ZooKeeper.class.getMethod("create", String.class, byte[].class, List.class, CreateMode.class, Stat.class, long.class)
            .invoke(client, path, data, acl(chance), mode, null, 3_600_000L);
      } catch (java.lang.reflect.InvocationTargetException error) {
        throw (Exception) error.getCause();
      }
  }
}
