package dev.synod.boot;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Stock {

  @PersistenceContext EntityManager entities;

  @Transactional
  public void add(String id) {
    Item item = new Item();
    item.id = id;
    entities.persist(item);
  }

  public List<String> items(String prefix) {
    return entities
        .createQuery("select id from Item where id like ?1", String.class)
        .setParameter(1, prefix + "%")
        .getResultList();
  }
}
