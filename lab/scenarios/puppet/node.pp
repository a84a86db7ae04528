# One node of the cluster. automation_puppet.py sets $token.

# The hosts have their cluster stack already. apt would replace Mainstay with the packages that the class names.
class { 'corosync':
  package_corosync         => false,
  package_pacemaker        => false,
  package_crmsh            => false,
  cluster_name             => 'lab',
  authkey_source           => 'string',
  authkey                  => sprintf('%0256d', 1),
  enable_totem_interface   => false,
  set_votequorum           => true,
  quorum_members           => ['10.77.0.1', '10.77.0.2'],
  quorum_members_names     => ['n1', 'n2'],
  token                    => $token,
  log_file_name            => '/var/log/corosync/corosync.log',
  manage_pacemaker_service => true,
  test_corosync_config     => true,
}

# Puppet takes an alias for enabled, so the class alone would not start Mainstay at boot.
service { ['mainstay-ring', 'mainstay-manager']: enable => true }
