# The order of the resources of shop.pp. automation_puppet.py sets $provider and $first.

cs_order { 'shop-before-report':
  provider => $provider,
  first    => $first,
  second   => 'report',
}
