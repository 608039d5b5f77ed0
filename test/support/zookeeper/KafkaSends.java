// A Kafka producer that stays connected. Argument: the brokers.
// Each line of the input is a topic. It creates that topic if necessary, sends 100 records, and prints how many were acknowledged.
// For a line `read TOPIC`, it prints how many records a new consumer gets.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class KafkaSends {
  public static void main(String[] arguments) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0]);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    try (Admin admin = Admin.create(settings);
        Producer<String, String> producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (String topic = input.readLine(); topic != null; topic = input.readLine()) {
        if (topic.startsWith("read ")) {
          System.out.println(read(settings, topic.substring(5)));
          continue;
        }
        create(admin, topic);
        List<Future<?>> sends = new ArrayList<>();
        while (sends.size() < 100) {
          Future<?> send = producer.send(new ProducerRecord<>(topic, sends.size() % 2, "key", "value"));
          sends.add(send);
          // Without the topic's metadata, each further send would wait for a minute too.
          if (send.isDone() && !succeeds(send)) break;
        }
        System.out.println(sends.stream().filter(KafkaSends::succeeds).count());
      }
    }
  }

  private static int read(Map<String, Object> settings, String topic) {
    try (Consumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      List<TopicPartition> parts = List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1));
      consumer.assign(parts);
      consumer.seekToBeginning(parts);
      Map<TopicPartition, Long> ends = consumer.endOffsets(parts);
      int count = 0;
      while (parts.stream().anyMatch(part -> consumer.position(part) < ends.get(part))) {
        count += consumer.poll(Duration.ofSeconds(1)).count();
      }
      return count;
    }
  }

  /** Just after a start, the controller does not know all brokers yet. */
  private static void create(Admin admin, String topic) throws InterruptedException {
    for (int tries = 0; tries < 600; tries += 1) {
      try {
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 2))).all().get();
        return;
      } catch (ExecutionException failure) {
        if (!(failure.getCause() instanceof InvalidReplicationFactorException)) return;
        Thread.sleep(100);
      }
    }
  }

  private static boolean succeeds(Future<?> request) {
    try {
      request.get();
      return true;
    } catch (ExecutionException | InterruptedException failure) {
      System.err.println(failure);
      return false;
    }
  }
}
