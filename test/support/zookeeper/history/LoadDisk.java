// Loads snapshots and logs with ZooKeeper's own classes, as the start of a server does.
// Each line of the input is a folder with `version-2`. It gets one line: the values below /h as JSON, or {"error": ...}.

import java.io.*;
import java.util.*;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

public class LoadDisk {
  public static void main(String[] arguments) throws IOException {
    PrintStream out = System.out;
    System.setOut(System.err);
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String path; (path = in.readLine()) != null; ) {
      StringJoiner values = new StringJoiner(",", "{", "}");
      try {
        ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(new File(path), new File(path)));
        database.loadDataBase();
        if (database.getDataTree().getNode("/h") != null) add(database.getDataTree(), "/h", values);
        database.close();
      } catch (Exception error) {
        values.add("\"error\":\"" + error.toString().replaceAll("[^\\w .:/]", " ") + "\"");
      }
      out.println(values);
    }
  }

  static void add(DataTree tree, String path, StringJoiner values) throws Exception {
    values.add("\"" + path + "\":\"" + new String(tree.getData(path, new Stat(), null), "UTF-8") + "\"");
    for (String name : tree.getChildren(path, new Stat(), null)) add(tree, path + "/" + name, values);
  }
}
