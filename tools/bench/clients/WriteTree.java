// Writes the snapshot of a tree with ZooKeeper's own classes, which is much faster than to fill an ensemble.
// Arguments: DATA_DIRECTORY NODES BYTES_OF_A_NODE

import java.io.File;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

public class WriteTree {
  public static void main(String[] arguments) throws Exception {
    File directory = new File(arguments[0]);
    byte[] data = new byte[Integer.parseInt(arguments[2])];
    DataTree tree = new DataTree();
    // The first transaction of epoch 1.
    tree.lastProcessedZxid = 0x100000001L;
    for (int node = 0; node < Integer.parseInt(arguments[1]); node++) {
      String folder = "/f" + node / 1000;
      String path = node % 1000 == 0 ? folder : folder + "/" + node % 1000;
      tree.createNode(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, tree.lastProcessedZxid, 0);
    }
    new FileTxnSnapLog(directory, directory).save(tree, new ConcurrentHashMap<>(), true);
  }
}
