// Checks files of a ZooKeeper server on its host, with the Java and the account of that server. Read-only.
//
// A shell can't open a key store.
//
// The standard input has requests, with one field on each line. Each gets one line `result=KIND TEXT`.
//
//   read, PATH                                  good | bad REASON
//   store, PATH, TYPE, PASSWORD, PASSWORD_FILE  good SECONDS_UNTIL_THE_FIRST_CERTIFICATE_ENDS | good | bad REASON
//   identity, STORE, OTHER_HOST                 good CERTIFICATES OWN_ADDRESS_TOWARDS_THAT_HOST | bad REASON | unknown REASON
//   trust, STORE, CERTIFICATES, server or both  good | bad REASON | unknown REASON
//   names, HOST                                 good IP_ADDRESS NAME | unknown REASON
//   login, PATH, SECTION, uses or accepts, SALT good LOGIN... | bad REASON | unknown REASON
//
// STORE is the four fields after `store`. CERTIFICATES are in base64, with commas between them.
//
// It compiles for Java 7. After a change, run `npm run java`.

import java.io.*;
import java.math.BigInteger;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.security.*;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.*;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.*;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

public class CheckFiles {
  public static void main(String[] arguments) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String request; (request = in.readLine()) != null; ) {
      String first = in.readLine();
      File path = new File(first);
      String result;
      try {
        if (request.equals("store")) result = checkStore(path, in.readLine(), in.readLine(), in.readLine());
        else if (request.equals("identity"))
          result = readIdentity(path, in.readLine(), in.readLine(), in.readLine(), in.readLine());
        else if (request.equals("trust"))
          result = checkTrust(path, in.readLine(), in.readLine(), in.readLine(), in.readLine(), in.readLine());
        else if (request.equals("names")) result = namesOf(first);
        else if (request.equals("login")) result = readLogin(path, in.readLine(), in.readLine(), in.readLine());
        else {
          new FileInputStream(path).close();
          result = "good";
        }
      } catch (Exception error) {
        result = "bad " + error.getMessage();
      }
      System.out.println("result=" + result.replace('\n', ' '));
    }
  }

  static String checkStore(File file, String type, String password, String passwordFile) throws Exception {
    List<Certificate> certificates = new ArrayList<>();
    if (type.equals("PEM")) certificates = certificatesIn(text(file));
    else {
      KeyStore store = load(file, type, secret(password, passwordFile));
      for (String alias : Collections.list(store.aliases()))
        if (store.getCertificateChain(alias) != null) Collections.addAll(certificates, store.getCertificateChain(alias));
    }
    long end = Long.MAX_VALUE;
    for (Certificate one : certificates) end = Math.min(end, ((X509Certificate) one).getNotAfter().getTime());
    return certificates.isEmpty() ? "good" : "good " + (end - System.currentTimeMillis()) / 1000;
  }

  static char[] secret(String password, String file) throws IOException {
    return (file.isEmpty() ? password : text(new File(file)).replaceAll("\r?\n\\z", "")).toCharArray();
  }

  static KeyStore load(File file, String type, char[] password) throws Exception {
    KeyStore store = KeyStore.getInstance(type);
    try (InputStream in = new FileInputStream(file)) {
      store.load(in, password);
    }
    return store;
  }

  static List<Certificate> certificatesIn(String pem) throws Exception {
    List<Certificate> certificates = new ArrayList<>();
    Matcher block = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----").matcher(pem);
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    while (block.find())
      certificates.add(factory.generateCertificate(new ByteArrayInputStream(block.group().getBytes("UTF-8"))));
    if (certificates.isEmpty()) throw new IOException("it has no certificate");
    return certificates;
  }

  /** Loads the private key, and signs with it to see whether it belongs to the certificate. */
  static String readIdentity(File file, String type, String password, String passwordFile, String peer) throws Exception {
    char[] secret = secret(password, passwordFile);
    List<Certificate> chain = null;
    PrivateKey key = null;
    if (type.equals("PEM")) {
      chain = certificatesIn(text(file));
      key = keyIn(text(file), secret, chain.get(0).getPublicKey().getAlgorithm());
    } else {
      KeyStore store = load(file, type, secret);
      for (String alias : Collections.list(store.aliases()))
        if (store.getCertificateChain(alias) != null) {
          // With several keys, each handshake chooses one.
          if (key != null) return "unknown it has several keys";
          key = (PrivateKey) store.getKey(alias, secret);
          chain = Arrays.asList(store.getCertificateChain(alias));
        }
      if (key == null) return "bad it has no private key";
    }
    if (key.getAlgorithm().matches("RSA|EC")) {
      Signature signature = Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(chain.get(0).getPublicKey());
      if (!signature.verify(signed)) return "bad the key does not belong to the certificate";
    }
    String encoded = "";
    for (Certificate one : chain) encoded += "," + base64("getEncoder", "encodeToString", one.getEncoded());
    String source = "unknown";
    // This only chooses a route, and sends nothing.
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(InetAddress.getByName(peer), 3888);
      if (!socket.getLocalAddress().isAnyLocalAddress()) source = socket.getLocalAddress().getHostAddress();
    } catch (Exception error) {
      // The caller then does not compare this address with the certificate.
    }
    return "good " + encoded.substring(1) + " " + source;
  }

  /** ZooKeeper reads only PKCS #8, and takes a key for encrypted if there is a password. */
  static PrivateKey keyIn(String pem, char[] password, String algorithm) throws Exception {
    String kind = password.length == 0 ? "PRIVATE KEY" : "ENCRYPTED PRIVATE KEY";
    Matcher block = Pattern.compile("-BEGIN " + kind + "-+([^-]*)").matcher(pem);
    if (!block.find()) throw new IOException("it has no block BEGIN " + kind + ", which `openssl pkcs8 -topk8` writes");
    byte[] bytes = (byte[]) base64("getMimeDecoder", "decode", block.group(1));
    PKCS8EncodedKeySpec plain = new PKCS8EncodedKeySpec(bytes);
    if (password.length > 0) {
      EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(bytes);
      Key secret = SecretKeyFactory.getInstance(encrypted.getAlgName()).generateSecret(new PBEKeySpec(password));
      Cipher cipher = Cipher.getInstance(encrypted.getAlgName());
      cipher.init(Cipher.DECRYPT_MODE, secret, encrypted.getAlgParameters());
      plain = encrypted.getKeySpec(cipher);
    }
    return KeyFactory.getInstance(algorithm).generatePrivate(plain);
  }

  /** Java 7 has no `Base64`. Each ZooKeeper with TLS between its servers runs on Java 8 or later. */
  static Object base64(String coder, String method, Object input) throws Exception {
    Object instance = Class.forName("java.util.Base64").getMethod(coder).invoke(null);
    return instance.getClass().getMethod(method, input.getClass()).invoke(instance, input);
  }

  /** Checks the certificates of another server as a handshake does. An empty path stands for Java's own authorities. */
  static String checkTrust(File file, String type, String password, String passwordFile, String encoded, String roles)
      throws Exception {
    KeyStore store = null;
    try {
      if (type.equals("PEM")) {
        store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate one : certificatesIn(text(file))) store.setCertificateEntry("" + store.size(), one);
      } else if (!type.isEmpty()) store = load(file, type, secret(password, passwordFile));
    } catch (IOException error) {
      // That is no fault of the certificates. The request `store` reports it.
      return "unknown " + error.getMessage();
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    X509TrustManager manager = (X509TrustManager) factory.getTrustManagers()[0];
    String pem = encoded.replaceAll("([^,]+),?", "-----BEGIN CERTIFICATE-----\n$1\n-----END CERTIFICATE-----\n");
    X509Certificate[] chain = certificatesIn(pem).toArray(new X509Certificate[0]);
    manager.checkServerTrusted(chain, "UNKNOWN");
    if (roles.equals("both")) manager.checkClientTrusted(chain, "UNKNOWN");
    return "good";
  }

  /** The name of an IP address comes from a reverse lookup. */
  static String namesOf(String host) {
    if (host.isEmpty()) return "unknown there is no address";
    try {
      InetAddress address = InetAddress.getByName(host);
      return "good " + address.getHostAddress() + " " + address.getHostName();
    } catch (IOException error) {
      return "unknown " + error.getMessage();
    }
  }

  /** The logins in a section of a JAAS file: `kerberos`, or a salted hash of a user and a password. */
  static String readLogin(File file, String section, String role, String salt) throws Exception {
    // The values of system properties are those of the server.
    if (text(file).contains("${")) return "unknown it uses system properties";
    AppConfigurationEntry[] entries;
    try {
      entries = Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toURI())).getAppConfigurationEntry(section);
    } catch (GeneralSecurityException error) {
      // The message of Java can quote a password.
      Matcher line = Pattern.compile("Line \\d+").matcher(error + " " + error.getCause());
      return "bad it has a syntax error" + (line.find() ? " in " + line.group().toLowerCase() : "");
    }
    if (entries == null || entries.length == 0) return "bad it has no section " + section;
    String logins = "";
    for (AppConfigurationEntry entry : entries) {
      Map<String, ?> options = entry.getOptions();
      if (options.containsKey("keyTab")) new FileInputStream((String) options.get("keyTab")).close();
      if (entry.getLoginModuleName().contains("Krb5")) logins += " kerberos";
      else if (!entry.getLoginModuleName().endsWith(".DigestLoginModule")) return "unknown it has another login module";
      for (String name : options.keySet())
        if (role.equals("uses") ? name.equals("username") : name.startsWith("user_")) {
          Object user = role.equals("uses") ? options.get(name) : name.substring(5);
          String login = salt + "\n" + user + "\n" + options.get(role.equals("uses") ? "password" : name);
          logins += " " + new BigInteger(1, MessageDigest.getInstance("SHA-256").digest(login.getBytes("UTF-8"))).toString(36);
        }
    }
    return logins.isEmpty() ? "bad its section " + section + " names no user" : "good" + logins;
  }

  static String text(File file) throws IOException {
    // This reports "No such file" or "Permission denied". readAllBytes reports only the path.
    new FileInputStream(file).close();
    return new String(Files.readAllBytes(file.toPath()), "UTF-8");
  }
}
