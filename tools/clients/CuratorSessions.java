// Sessions of Apache Curator with its default settings. sessions.ts describes the arguments, the commands and the events.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

public class CuratorSessions {
  static final int PAUSE_MS = 50;
  static final int LOOKUP_MS = 20_000;
  static volatile boolean stopping;

  static class Session extends Thread {
    final int index;
    final String folder;
    final CuratorFramework client;

    Session(int index, String hosts, String root, int timeoutMs) {
      this.index = index;
      folder = root + "/" + index;
      // The retry policy of Curator's "Getting Started".
      client = CuratorFrameworkFactory.builder().connectString(hosts).sessionTimeoutMs(timeoutMs)
          .retryPolicy(new ExponentialBackoffRetry(1000, 3)).build();
      client.getConnectionStateListenable().addListener((ignored, state) -> tell(switch (state) {
        case SUSPENDED -> "disconnected";
        case LOST -> "expired";
        default -> "connected";
      }, 0));
    }

    void tell(String event, int value) {
      System.out.println(index + " " + event + " " + System.currentTimeMillis() + " " + value);
    }

    @Override
    public void run() {
      try {
        client.start();
        client.create().creatingParentsIfNeeded().forPath(folder);
        lookUp(write());
      } catch (Exception failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
    }

    Set<String> write() throws Exception {
      Set<String> written = new HashSet<>();
      for (; !stopping; Thread.sleep(PAUSE_MS)) {
        try {
          String path = client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath(folder + "/n");
          written.add(ZKPaths.getNodeFromPath(path));
          tell("acknowledged", 0);
        } catch (KeeperException notAcknowledged) {
          // The gap shows it.
        }
      }
      return written;
    }

    void lookUp(Set<String> written) throws Exception {
      for (long until = System.currentTimeMillis() + LOOKUP_MS; System.currentTimeMillis() < until; ) {
        try {
          // A write brings the session's server up to date.
          client.setData().forPath(folder);
          written.removeAll(new HashSet<>(client.getChildren().forPath(folder)));
          tell("verified", written.size());
          return;
        } catch (KeeperException noAnswer) {
          Thread.sleep(PAUSE_MS);
        }
      }
    }
  }

  public static void main(String[] arguments) throws Exception {
    List<Session> sessions = new ArrayList<>();
    for (int index = 2; index < arguments.length; index++) {
      sessions.add(new Session(index - 2, arguments[0], arguments[1], Integer.parseInt(arguments[index])));
    }
    sessions.forEach(Thread::start);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; !stopping && (line = input.readLine()) != null; ) {
      stopping = line.equals("stop");
      for (Session session : sessions) {
        if (stopping) {
          session.join();
        } else {
          session.client.getZookeeperClient().getZooKeeper().updateServerList(line.substring("hosts ".length()));
          session.tell("hosts-set", 0);
        }
      }
    }
    Runtime.getRuntime().halt(0);
  }
}
