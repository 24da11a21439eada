#!/bin/bash
kubectl get pod hello | grep -q Running
