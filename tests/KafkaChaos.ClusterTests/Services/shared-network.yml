services:
  shipping:
    network_mode: service:store
    ports: !reset []
    environment:
      DATABASE_HOST: localhost
