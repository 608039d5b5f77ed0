// Runs a real Mesos master or agent from the library in the Python package `mesos.scheduler` 1.4.3.
// That library has the code of both, but no main(). This file needs no header of Mesos: it finds functions by their
// linker names, and gives each object a block of memory that is surely large enough. Linux on x86-64 only.
//
//   mesos master | agent        settings come from MESOS_* variables, as in the units of DC/OS
//
// Not wired up: modules, hooks, authorizers, TLS, a login to ZooKeeper, the rate limit of agent removals.
// The library lacks the programs that an agent starts for a task. tasks/ has stand-ins for them.

#include <cxxabi.h>
#include <dlfcn.h>
#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <typeinfo>

#define STRING "NSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE"
using std::string;

namespace {

void* library;

[[noreturn]] void fail(const string& why) {
  fprintf(stderr, "launcher: %s\n", why.c_str());
  _exit(2);
}

bool has(const char* name) { return dlsym(library, name) != nullptr; }

void* symbol(const char* name) {
  if (!has(name)) fail(string("the library lacks ") + name);
  return dlsym(library, name);
}

// References are passed as pointers. A result of class type is written to a hidden first argument.
template <class... Arguments>
void call(const char* name, Arguments... arguments) {
  reinterpret_cast<void (*)(Arguments...)>(symbol(name))(arguments...);
}

// Calls a constructor, or a function with a result of class type. Nothing is ever freed.
template <class... Arguments>
void* make(const char* name, Arguments... arguments) {
  void* object = calloc(1, 1 << 16);
  call(name, object, arguments...);
  return object;
}

// How an optional value lies in memory. A result that can fail is two of them: the value, then the error.
template <class Value>
struct Maybe {
  int isAbsent;
  Value value;
};
template <class Value>
Maybe<Value>* some(Value value) { return new Maybe<Value>{0, value}; }
Maybe<void* [64]> absent{1, {}};
void* const none = &absent;

template <class Value = void*>
Value unwrap(void* result) {
  struct Outcome { Maybe<Value> good; Maybe<string> bad; };
  auto* outcome = static_cast<Outcome*>(result);
  if (outcome->good.isAbsent) fail(outcome->bad.value);
  return outcome->good.value;
}

// The part of an object that is its (virtual) base class, found by its run-time type.
void* baseOf(void* object, const char* baseType) {
  const std::type_info* type = (*static_cast<const std::type_info***>(object))[-1];
  if (!type->__do_upcast(static_cast<const abi::__class_type_info*>(symbol(baseType)), &object)) fail(baseType);
  return object;
}

string setting(const char* name, const char* otherwise = nullptr) {
  const char* value = getenv(name) ? getenv(name) : otherwise;
  if (value == nullptr) fail(string(name) + " is not set");
  return value;
}

// In whole seconds, such as `10secs`. DC/OS keeps that default.
int64_t sessionNanoseconds = std::stoll(setting("MESOS_ZK_SESSION_TIMEOUT", "10secs")) * 1'000'000'000;

// Reads the settings and opens the port. `owner` gets the requests whose path names no process.
void* begin(const char* flagsConstructor, const string& owner, const char* port) {
  setenv("LIBPROCESS_IP", setting("MESOS_IP").c_str(), 1);
  setenv("LIBPROCESS_PORT", setting("MESOS_PORT", port).c_str(), 1);
  setenv("GLOG_logtostderr", "1", 0);
  library = dlopen("_scheduler.so", RTLD_LAZY | RTLD_GLOBAL);
  if (library == nullptr) fail(dlerror());
  std::filesystem::create_directories(setting("MESOS_WORK_DIR"));
  void* flags = make(flagsConstructor);
  struct Warnings { void* list[3]; };
  unwrap<Warnings>(make("_ZN5flags9FlagsBase4loadERK" STRING, baseOf(flags, "_ZTIN5flags9FlagsBaseE"), new string("MESOS_")));
  call("_ZN7process10initializeERK6OptionI" STRING "ES9_S9_", some(owner), none, none);
  return flags;
}

void spawn(void* process) {
  make("_ZN7process5spawnEPNS_11ProcessBaseEb", baseOf(process, "_ZTIN7process11ProcessBaseE"), false);
}

void* files() { return make("_ZN5mesos8internal5FilesC1ERK6OptionI" STRING "ERKS2_IPNS_10AuthorizerEE", none, none); }

void* detector(const string& url) {
  return unwrap(make("_ZN5mesos6master8detector14MasterDetector6createERK6OptionI" STRING "ESC_RKS3_I8DurationE",
                     some(url), none, some(sessionNanoseconds)));
}

void* replicatedLog(const string& url, const string& folder, const string& group, const string& metrics) {
  const size_t hosts = string("zk://").size(), path = url.find('/', hosts);
  return make("_ZN5mesos3log3LogC1EiRK" STRING "S9_RK8DurationS9_RK6OptionIN9zookeeper14AuthenticationEEbRKSD_IS7_E",
              std::stoi(setting("MESOS_QUORUM")), new string(setting("MESOS_WORK_DIR") + "/" + folder),
              new string(url.substr(hosts, path - hosts)), &sessionNanoseconds, new string(url.substr(path) + "/" + group),
              none, true, some(metrics));
}

void* allocator() {
  return unwrap(make("_ZN5mesos8internal6master9allocator14MesosAllocatorINS2_28HierarchicalAllocatorProcessINS2_9DRFSorterES5_"
                     "S5_EEE6createEv"));
}

void master() {
  void* flags = begin("_ZN5mesos8internal6master5FlagsC1Ev", "master", "5050");
  const string url = setting("MESOS_ZK");
  void* log = replicatedLog(url, "replicated_log", "log_replicas", "registrar/");
  // The overlay module of DC/OS has a second log. Here it recovers like the first one, but nothing writes to it.
  if (const char* metrics = getenv("OVERLAY_METRICS")) replicatedLog(url, "overlay_replicated_log", "overlay_log_replicas", metrics);
  // The library has no constructor for this object. It is an unused table of virtual functions, and the storage.
  void* state = new void*[2]{nullptr, make("_ZN5mesos5state10LogStorageC1EPNS_3log3LogEm", log, size_t{0})};
  void* registrar = make("_ZN5mesos8internal6master9RegistrarC1ERKNS1_5FlagsEPNS_5state5StateERK6OptionI" STRING "E", flags, state, none);
  void* contender = unwrap(make("_ZN5mesos6master9contender15MasterContender6createERK6OptionI" STRING "ESC_RKS3_I8DurationE",
                                some(url), none, some(sessionNanoseconds)));
  spawn(make("_ZN5mesos8internal6master6MasterC1EPNS_9allocator9AllocatorEPNS1_9RegistrarEPNS0_5FilesEPNS_6master9contender"
             "15MasterContenderEPNSA_8detector14MasterDetectorERK6OptionIPNS_10AuthorizerEERKSH_ISt10shared_ptrIN7process"
             "11RateLimiterEEERKNS1_5FlagsE",
             allocator(), registrar, files(), contender, detector(url), none, none, flags));
}

void agent() {
  setenv("MESOS_LAUNCHER", "posix", 0);
  setenv("MESOS_SYSTEMD_ENABLE_SUPPORT", "false", 0);
  setenv("MESOS_RUNTIME_DIR", (setting("MESOS_WORK_DIR") + "/run").c_str(), 0);
  setenv("MESOS_FETCHER_CACHE_DIR", (setting("MESOS_WORK_DIR") + "/fetch").c_str(), 0);
  const string name = "slave(1)";
  void* flags = begin("_ZN5mesos8internal5slave5FlagsC1Ev", name, "5051");
  void* containers = unwrap(make("_ZN5mesos8internal5slave13Containerizer6createERKNS1_5FlagsEbPNS1_7FetcherEPNS_14SecretResolverE",
                                 flags, false, make("_ZN5mesos8internal5slave7FetcherC1ERKNS1_5FlagsE", flags),
                                 unwrap(make("_ZN5mesos14SecretResolver6createERK6OptionI" STRING "E", none))));
  spawn(make("_ZN5mesos8internal5slave5SlaveC1ERK" STRING "RKNS1_5FlagsEPNS_6master8detector14MasterDetectorEPNS1_13ContainerizerE"
             "PNS0_5FilesEPNS1_16GarbageCollectorEPNS1_19StatusUpdateManagerEPNS_5slave17ResourceEstimatorEPNSQ_13QoSControllerE"
             "RK6OptionIPNS_10AuthorizerEE",
             &name, flags, detector(setting("MESOS_MASTER")), containers, files(),
             make("_ZN5mesos8internal5slave16GarbageCollectorC1ERK" STRING, new string(setting("MESOS_WORK_DIR"))),
             make("_ZN5mesos8internal5slave19StatusUpdateManagerC1ERKNS1_5FlagsE", flags),
             unwrap(make("_ZN5mesos5slave17ResourceEstimator6createERK6OptionI" STRING "E", none)),
             unwrap(make("_ZN5mesos5slave13QoSController6createERK6OptionI" STRING "E", none)), none));
}

}  // namespace

int main(int count, char** words) {
  // The uploader of the library is not verified.
  if (!std::filesystem::exists("/etc/succession-lab/host.json")) fail("this program runs only on a host of the lab");
  const string role = count == 2 ? words[1] : "";
  if (role == "master") master();
  else if (role == "agent") agent();
  else fail("usage: mesos master | agent");
  spawn(make("_ZN5mesos8internal14VersionProcessC1Ev"));
  for (;;) pause();  // SIGTERM ends the process at once and closes no session, as in the original.
}
