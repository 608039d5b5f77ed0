import java.io.File;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.TreeSet;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** Loads a data folder as a starting server does, and prints each znode of a subtree. Arguments: the folder, and the path. */
public class LoadTree {
  public static void main(String[] args) throws Exception {
    ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(new File(args[0]), new File(args[0])));
    database.loadDataBase();
    for (ArrayDeque<String> open = new ArrayDeque<>(java.util.List.of(args[1])); !open.isEmpty(); ) {
      String path = open.pop();
      StatPersisted stat = database.getNode(path).stat;
      byte[] data = database.getData(path, new Stat(), null);
      TreeSet<String> acl = new TreeSet<>();
      for (ACL entry : database.getACL(path, new Stat()))
        acl.add(entry.getPerms() + ":" + entry.getId().getScheme() + ":" + entry.getId().getId());
      long owner = stat.getEphemeralOwner();
      String kind = owner == 0 ? "persistent" : owner == Long.MIN_VALUE ? "container" : owner < 0 ? "ttl" + owner : "ephemeral";
      String value = data == null ? "null" : "'" + Base64.getEncoder().encodeToString(data) + "'";
      System.out.println("ZNODE ." + path.substring(args[1].length()) + " " + kind + " version=" + stat.getVersion()
          + " counter=" + stat.getCversion() + " " + acl + " " + value);
      for (String name : database.getChildren(path, new Stat(), null)) open.push(path + "/" + name);
    }
    System.exit(0);
  }
}
