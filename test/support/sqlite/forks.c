/*
 * Disturbs the start of child processes. Each letter of HOLDFAST_FORKS decides one call of fork(): `r` refuses it as a
 * system at its process limit does, and `s` sends the new process SIGTERM. A last letter `R` refuses all further calls.
 * Loaded by LD_PRELOAD.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

pid_t fork(void) {
  static const char *plan;
  if (plan == NULL) plan = getenv("HOLDFAST_FORKS");
  char action = plan == NULL ? '\0' : *plan;
  if (action == 'r' || action == 's') plan++;
  if (action == 'r' || action == 'R') {
    errno = EAGAIN;
    return -1;
  }
  pid_t pid = ((pid_t (*)(void))dlsym(RTLD_NEXT, "fork"))();
  if (pid > 0 && action == 's') kill(pid, SIGTERM);
  return pid;
}
