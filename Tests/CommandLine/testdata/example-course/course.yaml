name: example
title: An example course
