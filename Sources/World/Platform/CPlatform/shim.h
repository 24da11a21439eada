#include <malloc.h>
#include <sys/prctl.h>

/* Swift cannot call prctl, which is variadic. */

static inline void cplatform_end_with_parent(int signal) { prctl(PR_SET_PDEATHSIG, signal); }

static inline int cplatform_adopt_orphans(void) { return prctl(PR_SET_CHILD_SUBREAPER, 1); }
