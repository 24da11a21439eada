#!/bin/bash
kubectl create namespace cafe
