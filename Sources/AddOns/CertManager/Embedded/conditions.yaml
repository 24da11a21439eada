{type: array, description: What cert-manager has last found out about the object., x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [type],
items: {type: object, required: [status, type], properties: {
type: {type: string}, status: {type: string, enum: ["True", "False", Unknown]}, reason: {type: string}, message: {type: string},
lastTransitionTime: {type: string, format: date-time}, observedGeneration: {type: integer, format: int64}}}}
