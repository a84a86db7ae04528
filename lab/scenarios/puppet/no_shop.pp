# Removes all that the other files have configured, except for the fence device. automation_puppet.py sets $provider.
# Even an absent colocation needs `primitives`. It names only the group, because a primitive would cause a cycle.

$absent = { 'ensure' => absent, 'provider' => $provider }

cs_order { 'shop-before-report': * => $absent }
-> cs_colocation { 'report-with-shop': * => $absent, primitives => ['shop'] }
-> cs_location { ['shop-on-n1', 'probe-on-n2']: * => $absent }
-> cs_clone { 'probe-clone': * => $absent }
-> cs_group { 'shop': * => $absent }
-> cs_primitive { ['report', 'probe', 'log', 'web', 'address']: * => $absent }
-> cs_rsc_defaults { 'resource-stickiness': * => $absent }
-> cs_property { 'cluster-recheck-interval': * => $absent }
