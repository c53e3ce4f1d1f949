// A native addon that is not context-aware, like many that were written with NAN. It has no exports.
#include <stddef.h>

struct node_module {
  int version;
  unsigned int flags;
  void *handle;
  const char *filename;
  void (*initialize)(void);
  void (*initialize_in_context)(void);
  const char *name;
  void *data;
  struct node_module *next;
};

extern void node_module_register(void *module);

static void initialize(void) {}

static struct node_module addon = {0, 0, NULL, __FILE__, initialize, NULL, "legacy", NULL, NULL};

// Node accepts the version -1 from any release.
__attribute__((constructor)) static void register_addon(void) {
  addon.version = -1;
  node_module_register(&addon);
}
