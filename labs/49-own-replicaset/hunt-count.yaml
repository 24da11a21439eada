# Does the controller create missing pods, and delete surplus pods?
extends: hunt-base.yaml
combinations: 10
orders: 100
