/* Prints a line to the standard output of every process that loads it, as a monitoring agent may. */
#include <stdio.h>

__attribute__((constructor)) static void print_banner(void) {
  puts("tracing started");
  fflush(stdout);
}
