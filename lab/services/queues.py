"""Queues and caches."""
from .service import Service, python, replace_setting, write

MOSQUITTO = Service(
    "mosquitto", ["mosquitto"], [1883], packages=["mosquitto"], client_packages=["mosquitto-clients"],
    configure=write("/etc/mosquitto/conf.d/shop.conf", "listener 1883\npassword_file /etc/mosquitto/passwords") + """
        install -o mosquitto -g mosquitto -m 600 /dev/null /etc/mosquitto/passwords
        mosquitto_passwd -b /etc/mosquitto/passwords amber lab-password""",
    change="mosquitto_passwd -b /etc/mosquitto/passwords violet lab-password",
    client="""
        for user in violet amber; do
            login="-h $ADDRESS -u $user -P lab-password -t orders"
            if mosquitto_pub $login -q 1 --retain -m $user; then exec mosquitto_sub $login -C 1 -W 5; fi
        done
        false""",
    state=["/var/lib/mosquitto"])

REDIS = Service(
    "redis", ["redis-server"], [6379], packages=["redis-server"], client_packages=["redis-tools"],
    configure="""
        sed -i 's/^bind .*/bind 0.0.0.0/' /etc/redis/redis.conf
        printf '%s\\n' 'requirepass lab-password' 'user amber on >lab-password +@read ~*' >>/etc/redis/redis.conf""",
    change=replace_setting("/etc/redis/redis.conf"),
    client="""
        export REDISCLI_AUTH=lab-password
        redis-cli -e -h $ADDRESS lpush orders one
        redis-cli -e -h $ADDRESS acl users""",
    state=["/var/lib/redis"])

BEANSTALKD = Service(
    "beanstalkd", ["beanstalkd"], [11300], packages=["beanstalkd"],
    configure=write("/etc/default/beanstalkd", """
        BEANSTALKD_LISTEN_ADDR=0.0.0.0
        BEANSTALKD_LISTEN_PORT=11300
        BEANSTALKD_EXTRA="-b /var/lib/beanstalkd -z 1111"
        """),
    change="sed -i s/1111/2222/ /etc/default/beanstalkd",
    client=python("""
        server = socket.create_connection((address, 11300))
        server.sendall(b"put 0 0 60 5\\r\\norder\\r\\nstats\\r\\nquit\\r\\n")
        answer = server.makefile().read()
        assert answer.startswith("INSERTED"), answer
        print(answer)"""),
    before="max-job-size: 1111", after="max-job-size: 2222",
    state=["/var/lib/beanstalkd"])

# A Perl script reads the file, and starts the server with its lines as arguments.
MEMCACHED = Service(
    "memcached", ["memcached"], [11211], packages=["memcached"],
    configure="sed -i 's/^-l 127.*/-l 0.0.0.0\\n-c 111/; /^-l ::1/d' /etc/memcached.conf",
    change="sed -i 's/^-c 111/-c 222/' /etc/memcached.conf",
    client=python("""
        server = socket.create_connection((address, 11211))
        server.sendall(b"set order 0 0 3\\r\\none\\r\\nstats settings\\r\\nquit\\r\\n")
        answer = server.makefile().read()
        assert answer.startswith("STORED"), answer
        print(answer)"""),
    before="maxconns 111", after="maxconns 222")

SERVICES = [MOSQUITTO, REDIS, BEANSTALKD, MEMCACHED]
