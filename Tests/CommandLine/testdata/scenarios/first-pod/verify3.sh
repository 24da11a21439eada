#!/bin/bash
! kubectl get pod hello
