package dev.synod.boot;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row that a step writes. */
@Entity(name = "Item")
public class Item {
  @Id String id;
}
