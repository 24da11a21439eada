// The functions that only calculate, and that the C library of every platform has.
#pragma once
#include <fnmatch.h>
#include <math.h>
