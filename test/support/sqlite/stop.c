/* Stops every process that loads it, until that process receives SIGCONT. */
#include <signal.h>

__attribute__((constructor)) static void stop(void) { raise(SIGSTOP); }
