// Writes the files for inspect.ts with ZooKeeper's own classes: FOLDER znodes|busy|scattered COUNT.

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.*;

public class WriteData {
    static final long FIRST = 1L << 32;
    static final byte[] VALUE = "v".repeat(50).getBytes();
    static FileTxnLog log;
    static long written = 0;

    public static void main(String[] words) throws Exception {
        File folder = Files.createDirectories(new File(words[0]).toPath()).toFile();
        int count = Integer.parseInt(words[2]);
        FileTxnSnapLog files = new FileTxnSnapLog(folder, folder);
        DataTree tree = new DataTree();
        log = new FileTxnLog(new File(folder, "version-2"));
        if (words[1].equals("znodes")) {
            tree.createNode("/app", VALUE, Ids.OPEN_ACL_UNSAFE, 0, -1, FIRST, 0);
            for (int index = 0; index < count; index++) {
                String parent = "/app/table-" + index / 1000;
                String path = index % 1000 == 0 ? parent : parent + "/part-" + index;
                tree.createNode(path, VALUE, Ids.OPEN_ACL_UNSAFE, 0, -1, FIRST, 0);
            }
            tree.lastProcessedZxid = FIRST;
            write(1, OpCode.createSession, new CreateSessionTxn(30000));
        }
        for (long turn = 0; !words[1].equals("znodes") && written < count; turn++) {
            if (words[1].equals("busy")) busy(turn);
            else scattered(turn);
            if (turn % 100 == 0 && turn >= 5000 && turn < 5300) deleteBatch((int) (turn - 5000) * 10);
        }
        log.commit();
        log.close();
        files.save(tree, new ConcurrentHashMap<>(), true);
    }

    /** 200 clients set values, take locks, and create znodes. */
    static void busy(long turn) throws Exception {
        long session = 100 + turn % 200;
        String lock = String.format("/app/locks/%d/lock-%010d", session, turn);
        write(session, OpCode.setData, new SetDataTxn("/app/offsets/" + session + "/" + turn % 7, VALUE, 1));
        create(session, lock, true);
        create(session, "/app/events/" + turn % 1000 + "/" + turn, false);
        write(session, OpCode.delete, new DeleteTxn(lock));
    }

    /** Each session and each path comes once, and no session ends. */
    static void scattered(long turn) throws Exception {
        long session = 100 + turn;
        write(session, OpCode.createSession, new CreateSessionTxn(30000));
        create(session, "/members/" + turn, true);
        create(session, "/data-" + turn % 5000 + "/" + turn, false);
        write(session, OpCode.delete, new DeleteTxn("/old/" + turn));
    }

    /** A third of `deleteall /jobs`. */
    static void deleteBatch(int from) throws Exception {
        List<Txn> parts = new ArrayList<>();
        for (int index = from; index < from + 1000; index++) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new DeleteTxn(index == 2999 ? "/jobs" : "/jobs/" + index).serialize(BinaryOutputArchive.getArchive(bytes), "");
            parts.add(new Txn(OpCode.delete, bytes.toByteArray()));
        }
        write(7, OpCode.multi, new MultiTxn(parts));
    }

    static void create(long session, String path, boolean isEphemeral) throws Exception {
        write(session, OpCode.create, new CreateTxn(path, VALUE, Ids.OPEN_ACL_UNSAFE, isEphemeral, 1));
    }

    static void write(long session, int type, Record body) throws Exception {
        written++;
        TxnHeader header = new TxnHeader(0x0100000000000000L + session, 1, FIRST + written, 1798380300000L + written, type);
        Request request = new Request(session, 1, type, header, body, header.getZxid());
        request.setTxnDigest(new TxnDigest(2, written));
        log.append(request);
    }
}
