# A web shop. order.pp has its order. automation_puppet.py sets $provider, $address and $edition.
# The second edition changes a setting of each type. None of these changes needs a restart of the web server.

Cs_property { provider => $provider }
Cs_rsc_defaults { provider => $provider }
Cs_group { provider => $provider }
Cs_clone { provider => $provider }
Cs_location { provider => $provider }
Cs_colocation { provider => $provider }
Cs_primitive {
  provider   => $provider,
  operations => { 'monitor' => { 'interval' => '30s' } },
}

cs_primitive { 'power':
  primitive_class => 'stonith',
  primitive_type  => 'fence_lab',
  parameters      => { 'pcmk_host_list' => 'n1,n2' },
}

cs_property { 'cluster-recheck-interval': value => "${edition}0min" }

cs_rsc_defaults { 'resource-stickiness': value => "${edition}00" }

cs_primitive { 'address':
  primitive_class => 'ocf',
  provided_by     => 'heartbeat',
  primitive_type  => 'IPaddr2',
  parameters      => { 'ip' => $address, 'cidr_netmask' => '24' },
}

cs_primitive { 'web':
  primitive_class => 'systemd',
  primitive_type  => 'nginx',
  operations      => { 'monitor' => { 'interval' => "${edition}0s" } },
  metadata        => { 'migration-threshold' => "${edition}0" },
}

cs_primitive {
  default:
    primitive_class => 'ocf',
    provided_by     => 'pacemaker',
    primitive_type  => 'Dummy';
  ['probe', 'log']: ;
  'report':
    parameters => { 'fake' => "edition ${edition}" };
}

cs_group { 'shop':
  primitives => $edition ? { 1 => ['address', 'web'], 2 => ['address', 'web', 'log'] },
}

# The provider for pcs cannot give a clone another name than this one: it cuts off the end of its own XML.
cs_clone { 'probe-clone':
  primitive  => 'probe',
  clone_max  => "${edition}",
  interleave => true,
}

cs_location { 'shop-on-n1':
  primitive => 'shop',
  node_name => 'n1',
  score     => "${edition}0000",
}

cs_location { 'probe-on-n2':
  primitive => 'probe-clone',
  rules     => [{
    'probe-on-n2-rule' => {
      'score'      => "${edition}000",
      'expression' => [{ 'attribute' => '#uname', 'operation' => 'eq', 'value' => 'n2' }],
    },
  }],
}

cs_colocation { 'report-with-shop':
  primitives => ['shop', 'report'],
  score      => "${edition}000",
}
