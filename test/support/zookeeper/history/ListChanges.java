// Prints each change in the logs of a version-2 folder, as ZooKeeper's own classes read them: ZXID TIME SESSION KIND BYTES PATH.

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.PrintStream;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;
import org.apache.zookeeper.txn.*;

public class ListChanges {
    static PrintStream out;

    public static void main(String[] words) throws Exception {
        out = new PrintStream(System.out, true, "UTF-8");
        TxnIterator log = new FileTxnLog(new File(words[0])).read(0);
        do {
            if (log.getTxn() instanceof MultiTxn) printParts(log.getHeader(), (MultiTxn) log.getTxn());
            else if (log.getTxn() != null) print(log.getHeader(), log.getTxn());
        } while (log.next());
    }

    static void printParts(TxnHeader header, MultiTxn multi) throws Exception {
        for (Txn part : multi.getTxns()) if (part.getType() == -1) return;
        for (Txn part : multi.getTxns()) {
            String name = switch (part.getType()) {
                case 1, 15 -> "Create";
                case 2, 20 -> "Delete";
                case 5 -> "SetData";
                case 19 -> "CreateContainer";
                case 21 -> "CreateTTL";
                default -> "CheckVersion";
            };
            Record body = (Record) Class.forName("org.apache.zookeeper.txn." + name + "Txn").getConstructor().newInstance();
            body.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(part.getData())), "");
            print(header, body);
        }
    }

    static void print(TxnHeader header, Record body) throws Exception {
        String kind = switch (body.getClass().getSimpleName()) {
            case "CreateTxn", "CreateContainerTxn", "CreateTTLTxn" -> "create";
            case "DeleteTxn" -> "delete";
            case "SetDataTxn" -> "setData";
            case "SetACLTxn" -> "setAcl";
            default -> "";
        };
        if (kind.isEmpty()) return;
        boolean hasValue = kind.equals("create") || kind.equals("setData");
        byte[] value = hasValue ? (byte[]) body.getClass().getMethod("getData").invoke(body) : null;
        out.printf("CHANGE 0x%x %d 0x%x %s %s %s%n", header.getZxid(), header.getTime(), header.getClientId(), kind,
                hasValue ? (value == null ? 0 : value.length) : "null", body.getClass().getMethod("getPath").invoke(body));
    }
}
